/** Gives the views beyond Home their texts, which are not in the page's catalogue. */
import { createContext, useContext } from "solid-js";
import type { ViewTexts } from "../../locales/catalogue.ts";

export const ViewTextsProvider = createContext<ViewTexts>();

/** Returns the texts of one topic, in the language of the page. */
export function useViewTexts<Topic extends keyof ViewTexts>(topic: Topic): ViewTexts[Topic] {
  const texts = useContext(ViewTextsProvider);
  if (texts === undefined) throw new Error("This component is not inside ViewTextsProvider.");
  return texts[topic];
}
