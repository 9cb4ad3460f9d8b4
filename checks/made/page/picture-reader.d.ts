// The build makes this module from web/ticket-reader/src/main/java.
/** The text of the QR code in a picture; empty when there is none. */
export function read(luminance: Int8Array, width: number, height: number): string;
