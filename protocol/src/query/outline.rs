//! The operators of a search whose terms are only words, such as one for jobs. It needs no vocabulary.

use super::{
    QueryError, Tree,
    error::check_length,
    grammar::{self, Place},
    lexer::{self, Token, TokenKind},
};

/// Words side by side with the commas between them, or a phrase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// As it was typed, without quotation marks.
    pub text: String,
    /// Where it begins, in bytes of the text.
    pub at: usize,
    /// Whether it stood in quotation marks.
    pub is_quoted: bool,
}

/// The runs of a text under their operators. An empty text is all of none.
///
/// There are no filters or levels: their signs are punctuation. A search may only exclude.
///
/// # Errors
/// For a parenthesis or quotation mark without its partner, an operator without a term, or a text beyond a bound.
pub fn outline(source: &str) -> Result<Tree<Run>, QueryError> {
    check_length(source)?;
    let source = lexer::without_gender_marks(source);
    let mut tokens = lexer::plain_tokens(&source)?;
    lexer::spell_operators(&mut tokens);
    tokens.retain(|token| match token.kind {
        TokenKind::Word(text) | TokenKind::Phrase(text) => text.contains(char::is_alphanumeric),
        kind => kind != TokenKind::Dash,
    });
    if tokens.iter().all(|token| token.kind == TokenKind::Comma) {
        return Ok(Tree::All(Vec::new()));
    }
    grammar::read(&tokens, &mut |place| Ok(run(place, &tokens, &source))).map(grammar::one_of)
}

fn run(Place { token, next, .. }: Place<'_>, tokens: &[Token<'_>], source: &str) -> (Run, usize) {
    let at = token.span.at;
    if let TokenKind::Phrase(text) = token.kind {
        return (Run { text: text.to_owned(), at, is_quoted: true }, next);
    }
    // In `-java developer` the dash belongs to one word.
    let is_operand = next >= 2 && tokens[next - 2].kind == TokenKind::Not;
    let is_in_run =
        |token: &&Token<'_>| !is_operand && (token.kind.is_word() || token.kind == TokenKind::Comma);
    let run = &tokens[next..next + tokens[next..].iter().take_while(is_in_run).count()];
    let more = run.iter().rposition(|token| token.kind.is_word()).map_or(0, |last| last + 1);
    let text = source[at..tokens[next + more - 1].span.end()].to_owned();
    (Run { text, at, is_quoted: false }, next + more)
}
