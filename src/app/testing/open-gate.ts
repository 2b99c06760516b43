import type { NaraGate } from "../services/gate.ts";

/** A gate that admits everything as it is. */
export const openGate: Pick<NaraGate, "onChange" | "openBatch"> = {
  onChange: () => () => {},
  openBatch: () => (item) => item,
};
