/** Fetches the naras that the user has replaced on this device, for example by signing in. */

import { createResource } from "solid-js";
import type { ShownName } from "../../shared/display-name.ts";
import type { ReplacedNara } from "../../worker/protocol.ts";
import type { NaraClient } from "../connection/nara-client.ts";
import type { NaraNames } from "./names.ts";

export interface ReplacedNaraList {
  /** Returns the naras, newest first. Undefined while they are loading, and after an error. */
  naras(): readonly ReplacedNara[] | undefined;
  error(): string | undefined;
  refresh(): void;
}

export function fetchReplacedNaras(client: NaraClient): ReplacedNaraList {
  const [response, { refetch }] = createResource(() => client.request("listReplacedNaras", []));
  return {
    naras() {
      const result = response.latest;
      return result?.ok ? result.value : undefined;
    },
    error() {
      const result = response.latest;
      return result?.ok ? undefined : result?.error.toString();
    },
    refresh: () => void refetch(),
  };
}

/** Returns the display name of a replaced nara. */
export const replacedName = (names: NaraNames, { name, summary }: ReplacedNara): ShownName =>
  names.shownName({ name, nickname: summary.ok ? summary.value.nickname : undefined });
