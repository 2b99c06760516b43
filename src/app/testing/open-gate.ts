import { createGate } from "../gate/gate.ts";
import type { NaraGate } from "../services/gate.ts";

/** A gate that shows everybody. */
export const openGate: Pick<NaraGate, "onChange" | "open"> = {
  ...createGate({ policy: () => "shown", tiesOf: () => ({}) }),
  onChange: () => () => {},
};
