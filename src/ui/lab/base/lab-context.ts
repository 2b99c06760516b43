/** Gives the lab's components the latest frame, the player and the lab's texts. */
import { createContext, useContext } from "solid-js";
import type { LabFrame, PlayerApi } from "../../../lab/contract/player-api.ts";
import type { ExperimentId, LabAction, LabScript } from "../../../lab/contract/script.ts";
import type * as english from "../../../locales/en/lab/index.ts";
import type { Cancel } from "../../../nara/base/ports.ts";

export type LabTexts = typeof english;

export interface LabContext {
  /** A Solid store. */
  readonly frame: LabFrame;
  /** Reports each frame, for the parts that are streams: the traffic and the trace. */
  onFrame(listener: (frame: LabFrame) => void): Cancel;
  readonly player: PlayerApi;
  /** Performs an action, and tells the user if it is refused. */
  act(action: LabAction): void;
  /** Replaces the run with an experiment, or with free play. */
  start(run: ExperimentId | Pick<LabScript, "seed" | "naraCount">): void;
  /** Returns the experiments that the user has finished. */
  completed(): readonly ExperimentId[];
  readonly texts: LabTexts;
}

export const LabContextProvider = createContext<LabContext>();

export function useLab(): LabContext {
  const lab = useContext(LabContextProvider);
  if (lab === undefined) throw new Error("This component is not inside LabContextProvider.");
  return lab;
}
