//! An operation is a method of `OpenHome`, `Node` or `PostingSource`. All else about it follows from its signature.

use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote};
use syn::{
    Attribute, Error, FnArg, GenericArgument, Ident, ImplItem, ImplItemFn, ItemImpl, LitStr, Meta, Pat,
    PathArguments, Result, ReturnType, Type, parse_quote,
};

/// The type whose method an operation is.
#[derive(Clone, Copy, PartialEq)]
enum Receiver {
    Home,
    Postings,
    Node,
}

/// The arguments of `#[operation]`.
#[derive(Default)]
struct Options {
    name: Option<Ident>,
    socket: Option<LitStr>,
    is_tuple: bool,
    flags: Vec<Ident>,
    role: Option<Ident>,
    logs: Option<LitStr>,
    /// What it is about: a variant of `Subject`, and the field with its number.
    subject: Option<(Ident, Ident)>,
    schema: Option<LitStr>,
}

/// An argument of an operation, as a field of its type.
struct Field {
    name: Ident,
    kind: Type,
    /// The argument, made of a variable with the field's name.
    passed: TokenStream,
}

/// What is generated for one operation.
struct Operation {
    /// Its type, unless that is declared by hand.
    declared: Option<Ident>,
    items: TokenStream,
    registration: TokenStream,
}

pub(crate) fn expand(mut block: ItemImpl) -> Result<TokenStream> {
    let receiver = match last_name(&block.self_ty).as_deref() {
        Some("OpenHome") => Receiver::Home,
        Some("PostingSource") => Receiver::Postings,
        Some("Node") => Receiver::Node,
        _ => {
            return Err(Error::new_spanned(&block.self_ty, "expected `OpenHome`, `Node` or `PostingSource`"));
        }
    };
    let mut operations = Vec::new();
    for item in &mut block.items {
        if let ImplItem::Fn(method) = item
            && let Some(at) = method.attrs.iter().position(|attribute| attribute.path().is_ident("operation"))
        {
            let options = Options::parse(&method.attrs.remove(at))?;
            operations.push(operation(receiver, method, options)?);
            for input in &mut method.sig.inputs {
                if let FnArg::Typed(typed) = input {
                    typed.attrs.retain(|attribute| !is_doc(attribute));
                }
            }
        }
    }
    let names = operations.iter().filter_map(|operation| operation.declared.as_ref());
    let items = operations.iter().map(|operation| &operation.items);
    let registrations = operations.iter().map(|operation| &operation.registration);
    Ok(quote! {
        #block
        #(#items)*

        #[allow(unused_imports)]
        pub(crate) mod operations {
            pub use super::{#(#names),*};
        }

        pub(crate) fn register_operations(table: &mut crate::runtime::operations::Table) {
            #(#registrations)*
        }
    })
}

impl Options {
    fn parse(attribute: &Attribute) -> Result<Options> {
        let mut options = Options::default();
        if matches!(attribute.meta, Meta::Path(_)) {
            return Ok(options);
        }
        attribute.parse_nested_meta(|meta| {
            let key = meta.path.require_ident()?;
            match key.to_string().as_str() {
                "name" => options.name = Some(meta.value()?.parse()?),
                "socket" => options.socket = Some(meta.value()?.parse()?),
                "role" => options.role = Some(meta.value()?.parse()?),
                "logs" => options.logs = Some(meta.value()?.parse()?),
                "job" => options.subject = Some((format_ident!("Job"), meta.value()?.parse()?)),
                "conversation" => {
                    options.subject = Some((format_ident!("Conversation"), meta.value()?.parse()?))
                }
                "schema" => options.schema = Some(meta.value()?.parse()?),
                "tuple" => options.is_tuple = true,
                _ => options.flags.push(key.clone()),
            }
            Ok(())
        })?;
        Ok(options)
    }
}

fn operation(receiver: Receiver, method: &ImplItemFn, options: Options) -> Result<Operation> {
    let function = &method.sig.ident;
    let name =
        options.name.unwrap_or_else(|| Ident::new(&camel_case(&function.to_string()), function.span()));
    let mut arguments: Vec<_> = (method.sig.inputs.iter())
        .filter_map(|input| match input {
            FnArg::Typed(typed) => Some(typed),
            FnArg::Receiver(_) => None,
        })
        .collect();
    let sent = arguments.last().and_then(|last| inside(&last.ty, "Sender"));
    if sent.is_some() {
        arguments.pop();
    }
    let returned: Type = match &method.sig.output {
        ReturnType::Default => parse_quote!(()),
        ReturnType::Type(_, kind) => (**kind).clone(),
    };
    let fallible = inside(&returned, "Result");
    let output = sent.or(fallible).unwrap_or(&returned);

    let is_whole = matches!(arguments[..], [only] if last_name(&only.ty).is_some_and(|kind| name == kind));
    let field_docs: Vec<Vec<_>> = arguments
        .iter()
        .map(|one| one.attrs.iter().filter(|attribute| is_doc(attribute)).collect())
        .collect();
    let mut fields = Vec::new();
    for argument in arguments {
        fields.push(match &*argument.pat {
            _ if is_whole || options.is_tuple => field(format_ident!("value"), &argument.ty),
            Pat::Ident(plain) => field(plain.ident.clone(), &argument.ty),
            other => return Err(Error::new_spanned(other, "this becomes a field, so it needs a name")),
        });
    }
    let (names, kinds): (Vec<_>, Vec<_>) = fields.iter().map(|field| (&field.name, &field.kind)).unzip();
    let (shape, pattern) = match options.is_tuple {
        _ if is_whole => (None, quote!(value)),
        true if fields.is_empty() => (Some(quote!(;)), quote!(#name)),
        true => (Some(quote!((#(pub #kinds),*);)), quote!(#name(#(#names),*))),
        false => (Some(quote!({ #(#(#field_docs)* pub #names: #kinds),* })), quote!(#name { #(#names),* })),
    };
    let docs = method.attrs.iter().filter(|attribute| is_doc(attribute));
    let default = fields.is_empty().then(|| quote!(#[derive(Default)]));
    let schema = options.schema.map(|name| {
        quote! {
            #[derive(::schemars::JsonSchema)]
            #[schemars(rename = #name)]
            #[serde(deny_unknown_fields)]
        }
    });
    let declaration = shape.map(|shape| {
        quote! {
            #(#docs)*
            #[derive(Clone, ::serde::Serialize, ::serde::Deserialize)]
            #default
            #schema
            pub struct #name #shape
        }
    });

    let mut flags = options.flags;
    flags.extend((receiver != Receiver::Home).then(|| format_ident!("Node")));
    flags.extend((receiver == Receiver::Postings).then(|| format_ident!("WithoutIndex")));
    let socket = options.socket.map_or_else(|| snake_case(&name.to_string()), |socket| socket.value());
    let (role, logs) = (options.role.iter(), options.logs.iter());
    if options.logs.is_some() && (sent.is_some() || receiver == Receiver::Postings) {
        return Err(Error::new_spanned(
            function,
            "only an operation with a transaction has an entry in the log",
        ));
    }
    let (api, workspace) = (quote!(crate::api::method), quote!(crate::api::workspace));
    let subject = options.subject.map(|(kind, number)| {
        quote! {
            fn subject(&self) -> Option<#workspace::Subject> {
                Some(#workspace::Subject::#kind(self.#number))
            }
        }
    });
    let items = quote! {
        #declaration

        #[doc(hidden)]
        impl #api::Method for #name {
            const NAME: &'static str = #socket;
            const FLAGS: &'static [#api::Flag] = &[#(#api::Flag::#flags),*];
            #(const ROLE: Option<#workspace::Access> = Some(#workspace::Access::#role);)*
            #(const LOGS: Option<&'static str> = Some(#logs);)*
            type Output = #output;
            #subject
        }
    };

    let passed = fields.iter().map(|field| field.passed.clone()).chain(sent.map(|_| quote!(__sender)));
    let mut call = quote!(__receiver.#function(#(#passed),*));
    if method.sig.asyncness.is_some() {
        call = quote!(Box::pin(#call).await);
    }
    let propagate = fallible.map(|_| quote!(?));
    let answer = quote!(Ok(#api::Erased::of(#call #propagate)));
    let now = quote! {
        |__receiver, __params| Box::pin(async move {
            let #pattern = __params.take::<#name>()?;
            #answer
        })
    };
    let handler = match (receiver, sent) {
        (Receiver::Home, None) => quote!(Home(#now)),
        (Receiver::Node, None) => quote!(Node(#now)),
        (Receiver::Postings, None) => quote! {
            Postings(|__receiver, __params| {
                let #pattern = __params.get::<#name>()?.clone();
                #answer
            })
        },
        (Receiver::Node, Some(_)) => quote! {
            Later(|__receiver, __params, __sender| Box::pin(async move {
                let __sender = #api::Sender::<#output>::new(__sender);
                match __params.take::<#name>() {
                    Ok(#pattern) => #call,
                    Err(error) => {
                        __sender.send(Err(error));
                        Ok(())
                    }
                }
            }))
        },
        (_, Some(sent)) => return Err(Error::new_spanned(sent, "only the node can answer later")),
    };
    let registration = quote! {
        if const { #api::is_built::<#name>() } {
            table.add::<#name>(crate::runtime::operations::Handler::#handler);
        }
    };
    Ok(Operation { declared: (!is_whole).then_some(name), items, registration })
}

fn is_doc(attribute: &Attribute) -> bool {
    attribute.path().is_ident("doc")
}

/// A field owns what its argument borrows.
fn field(name: Ident, kind: &Type) -> Field {
    let (kind, passed) = match (kind, inside(kind, "Option")) {
        (Type::Reference(borrowed), _) => {
            (owner(&borrowed.elem).unwrap_or_else(|| (*borrowed.elem).clone()), quote!(&#name))
        }
        (_, Some(Type::Reference(syn::TypeReference { elem, .. }))) => match owner(elem) {
            Some(owner) => (parse_quote!(Option<#owner>), quote!(#name.as_deref())),
            None => (parse_quote!(Option<#elem>), quote!(#name.as_ref())),
        },
        _ => (kind.clone(), name.to_token_stream()),
    };
    Field { name, kind, passed }
}

/// The owner of a type without a size.
fn owner(kind: &Type) -> Option<Type> {
    match (kind, last_name(kind).as_deref()) {
        (Type::Slice(syn::TypeSlice { elem, .. }), _) => Some(parse_quote!(Vec<#elem>)),
        (_, Some("str")) => Some(parse_quote!(String)),
        (_, Some("Path")) => Some(parse_quote!(::std::path::PathBuf)),
        _ => None,
    }
}

/// `B` of `a::B<C>` and `&B`.
fn last_name(kind: &Type) -> Option<String> {
    match kind {
        Type::Path(path) => path.path.segments.last().map(|last| last.ident.to_string()),
        Type::Reference(borrowed) => last_name(&borrowed.elem),
        _ => None,
    }
}

/// `T` of `WRAPPER<T, ..>`.
fn inside<'k>(kind: &'k Type, wrapper: &str) -> Option<&'k Type> {
    let Type::Path(path) = kind else { return None };
    let last = path.path.segments.last().filter(|last| last.ident == wrapper)?;
    let PathArguments::AngleBracketed(generic) = &last.arguments else { return None };
    match generic.args.first()? {
        GenericArgument::Type(first) => Some(first),
        _ => None,
    }
}

fn camel_case(name: &str) -> String {
    let mut camel = String::new();
    for word in name.split('_') {
        let mut letters = word.chars();
        camel.extend(letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters));
    }
    camel
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}
