/** Replaces a kept guest in a frame that shows nothing, because the website only counts its readers. */
import type { CommandAnswer } from "../answer.tsx";
import { usePage } from "../page-context.ts";
import { createKeptGuest } from "./kept-guest.ts";

export const FollowKeptGuest = (props: { readonly answer: CommandAnswer }): null => {
  createKeptGuest(usePage(), props.answer);
  return null;
};
