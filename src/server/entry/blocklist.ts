/**
 * The names, keys and addresses that the operator has blocked: a file with one in each line. Changes of the
 * file apply within two seconds (docs/how-to/hosting.md).
 */
import { readFileSync, unwatchFile, watchFile } from "node:fs";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Log } from "../../nara/base/ports.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { errorCode, errorReason } from "../base/error-code.ts";
import { type IpRange, isInRanges, readIpRange } from "../base/ip-ranges.ts";

export interface Blocklist {
  /** @param namesOrKeys keys in base64 */
  hasNara(...namesOrKeys: readonly string[]): boolean;
  hasAddress(address: string): boolean;
  onChange(listener: () => void): Cancel;
  stop(): void;
}

export const blockedText = "blocked by the operator of this server";

/** @param file need not exist. Undefined blocks nobody */
export function watchBlocklist(file: string | undefined, log: Log): Blocklist {
  const changes = createListeners<void>();
  const warn = (text: string): void => log({ level: "warn", service: "blocklist", text });
  let naras = new Set<string>();
  let ranges: IpRange[] = [];

  const read = (file: string) => {
    let text = "";
    try {
      text = readFileSync(file, "utf8");
    } catch (error) {
      if (errorCode(error) !== "ENOENT")
        return warn(`${file} cannot be read (${errorReason(error)}), so the last list stays`);
    }
    const wasEmpty = naras.size + ranges.length === 0;
    [naras, ranges] = [new Set(), []];
    for (const [index, line] of text.split("\n").entries()) {
      const entry = line.replace(/#.*/, "").trim();
      const range = readIpRange(entry);
      if (range !== undefined) ranges.push(range);
      else if (isValidPeerName(entry) || decodeBase64(entry)?.length === 32) naras.add(entry);
      else if (entry !== "") warn(`${file}, line ${index + 1}: no name, key, address or CIDR`);
    }
    if (text !== "" || !wasEmpty)
      warn(`${file} blocks ${naras.size} naras and ${ranges.length} networks`);
    changes.notify();
  };

  const readAgain = (): void => void (file !== undefined && read(file));
  readAgain();
  if (file !== undefined) watchFile(file, { interval: 1000 }, readAgain);
  return {
    hasNara: (...namesOrKeys) => namesOrKeys.some((one) => naras.has(one)),
    hasAddress: (address) => isInRanges(address, ranges),
    onChange: changes.add,
    stop: () => void (file !== undefined && unwatchFile(file, readAgain)),
  };
}
