/** Replaces a kept guest in a frame that shows nothing, because the website only counts its readers. */

import { usePage } from "../../app/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { createKeptGuest } from "./kept-guest.ts";

export const FollowKeptGuest = (props: { readonly answer: CommandAnswer }): null => {
  createKeptGuest(usePage(), props.answer);
  return null;
};
