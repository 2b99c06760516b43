/** Moves the nara to another device, or brings one from there. */
import { createSignal, Match, Switch } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { BringHere } from "./bring-here.tsx";
import { MoveAway } from "./move-away.tsx";
import "./moving.css";

export const Devices = () => {
  const { client } = usePage();
  const texts = useTexts("moving");
  const [way, setWay] = createSignal<"away" | "here">();
  return (
    <>
      <p>{texts.introduction(<bdi>{client.view.me.name}</bdi>)}</p>
      <p class="buttons ways">
        <button type="button" aria-pressed={way() === "away"} onClick={() => setWay("away")}>
          {texts.moveAway}
        </button>
        <button type="button" aria-pressed={way() === "here"} onClick={() => setWay("here")}>
          {texts.bringHere}
        </button>
      </p>
      <Switch>
        <Match when={way() === "away"}>
          <MoveAway />
        </Match>
        <Match when={way() === "here"}>
          <BringHere />
        </Match>
      </Switch>
    </>
  );
};
