/** Gives the panels the texts of the Network page, which are not in the page's catalogue. */
import { createContext, useContext } from "solid-js";
import type * as english from "../../../../locales/en/network/index.ts";

export type NetworkTexts = typeof english;

export const NetworkTextsProvider = createContext<NetworkTexts>();

/** Returns the texts of one topic, in the language of the page. */
export function useNetworkTexts<Topic extends keyof NetworkTexts>(
  topic: Topic,
): NetworkTexts[Topic] {
  const texts = useContext(NetworkTextsProvider);
  if (texts === undefined) throw new Error("This component is not inside NetworkTextsProvider.");
  return texts[topic];
}
