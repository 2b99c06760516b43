/**
 * Declares the only platform APIs that src/nara and src/app may use. They are web standards that
 * browsers, workers and Node all have.
 */
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
  encodeInto(text: string, buffer: Uint8Array): { readonly written: number };
}

declare class TextDecoder {
  constructor(label?: string, options?: { readonly ignoreBOM: boolean });
  decode(bytes?: Uint8Array | Uint16Array, options?: { readonly stream: boolean }): string;
}

declare function btoa(binary: string): string;

declare class AbortSignal {
  static any(signals: readonly AbortSignal[]): AbortSignal;
  readonly aborted: boolean;
  addEventListener(type: "abort", listener: () => void): void;
  removeEventListener(type: "abort", listener: () => void): void;
}

declare class AbortController {
  readonly signal: AbortSignal;
  abort(): void;
}

declare class Blob {
  constructor(parts: readonly string[], options: { readonly type: string });
  readonly size: number;
  stream(): {
    getReader(): { read(): Promise<{ done: true } | { done: false; value: Uint8Array }> };
  };
}
