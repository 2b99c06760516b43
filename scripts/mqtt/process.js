/**
 * The only member of Node's `process` that the MQTT client needs (plugin.mjs).
 *
 * @param {(value: unknown) => void} run
 * @param {unknown} [value]
 */
export const nextTick = (run, value) => queueMicrotask(() => run(value));
