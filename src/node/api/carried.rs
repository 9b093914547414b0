//! Values and messages of the protocol in a method's parameters and output.

use knackmesh_protocol::{limits::MESSAGE_BYTES_MAX, wire};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{Error, method::not_understood};

/// A value that has no JSON form of its own. Within a process it is moved, and the socket writes it as hexadecimal CBOR.
#[derive(Clone, Debug)]
pub struct Cbor<T>(pub T);

impl<T: Serialize> Serialize for Cbor<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Bytes(wire::encode(&self.0)).serialize(serializer)
    }
}

impl<'de, T: de::DeserializeOwned> Deserialize<'de> for Cbor<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        wire::decode_kept(&Bytes::deserialize(deserializer)?.0).map(Cbor).map_err(de::Error::custom)
    }
}

/// A message that is passed on or stored unread. The socket and the store write it in hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bytes(pub Vec<u8>);

impl Bytes {
    pub fn decode<T: Serialize + de::DeserializeOwned>(&self) -> Result<T, Error> {
        wire::decode(&self.0, MESSAGE_BYTES_MAX).map_err(not_understood)
    }
}

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&wire::hex(&self.0))
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let digits = String::deserialize(deserializer)?;
        wire::unhex(&digits).map(Bytes).ok_or_else(|| de::Error::custom("not hexadecimal digits"))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn the_socket_has_hexadecimal_cbor() {
        let text = serde_json::to_string(&(Cbor(vec![1_u8, 2]), Bytes(vec![0xff]))).unwrap();
        assert_eq!(text, r#"["820102","ff"]"#);
        let (Cbor(value), bytes): (Cbor<Vec<u8>>, Bytes) = serde_json::from_str(&text).unwrap();
        assert_eq!((value, bytes.0), (vec![1, 2], vec![0xff]));
        assert!(serde_json::from_str::<Bytes>("\"0g\"").is_err());
    }
}
