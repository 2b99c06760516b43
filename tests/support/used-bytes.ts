/** Measures the memory in use. */
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/**
 * Returns the bytes used by the heap and buffers after garbage collection. It collects several
 * times, because objects of the current task are freed only in a later one. Machine code does not
 * count, because its amount depends on the timing of the compiler's threads.
 */
export async function usedBytes(): Promise<number> {
  setFlagsFromString("--expose-gc");
  const collect: () => void = runInNewContext("gc");
  for (let turn = 0; turn < 3; turn++) {
    collect();
    await new Promise(setImmediate);
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  const codeBytes = getHeapSpaceStatistics()
    .filter(({ space_name }) => space_name.startsWith("code_"))
    .reduce((sum, { space_used_size }) => sum + space_used_size, 0);
  return heapUsed - codeBytes + arrayBuffers;
}
