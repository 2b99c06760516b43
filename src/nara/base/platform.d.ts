/**
 * Declares the only platform APIs that src/nara may use: `TextEncoder` and `TextDecoder` from the
 * WHATWG Encoding Standard.
 */
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
  encodeInto(text: string, buffer: Uint8Array): { readonly written: number };
}

declare class TextDecoder {
  constructor(label: string, options: { readonly ignoreBOM: boolean });
  decode(bytes: Uint8Array | Uint16Array): string;
}
