/** The worker's side of shared-worker.ts. */

/** Runs `measure` with the input that a page posts, and responds with its results or its error. */
export function serveMeasurement<Input>(measure: (input: Input) => Promise<unknown>): void {
  addEventListener("connect", (event) => {
    const [port] = (event as MessageEvent).ports;
    if (port === undefined) return;
    port.onmessage = ({ data }: MessageEvent<Input>) =>
      measure(data).then(
        (results) => port.postMessage({ results }),
        (error: unknown) => port.postMessage({ error: String(error) }),
      );
  });
}
