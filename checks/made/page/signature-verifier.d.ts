// The build makes this module from web/ticket-reader/src/main/java.
export class PublicKey {
  constructor(spki: Int8Array);
  verify(digest: Int8Array, signature: Int8Array): boolean;
}
