/**
 * Renders a website village, in which the visitors of an embedding website meet. It shows the
 * user's nara among the naras of the other visitors (guests). Their interactions are played as
 * short animations (scenes), which a status line describes. The user can select a nara to wave at
 * it, tease it or play with it. Recent guests sleep beside them, and can only be looked at, because
 * the village stores no events for them. The host (village-host.ts) can be greeted and visited.
 */

import { createEffect, createMemo, createSignal, type JSX, on, Show } from "solid-js";
import type { SleepingGuest } from "../../../app/view/sleeping-guest.ts";
import type { NeighbourView } from "../../../app/view/view.ts";
import { phrase, plain, type ShownText } from "../../../locales/phrase.ts";
import type { CreatureAppearance } from "../../../shared/creature/drawing.ts";
import { embedPathOf } from "../../../shared/embed-paths.ts";
import { gameResult } from "../../activity/action-results.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import type { CommandFeedback } from "../../components/feedback.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { listConnectionWarnings } from "../../connection/connection-status.ts";
import type { ScenePage } from "../../features/scene/scene-player.ts";
import { isAddressedTo, type News } from "../../features/scene/scenes.ts";
import { touchReaction } from "../../features/scene/touch-rules.ts";
import { createCompany } from "./company.ts";
import { Action, GuestActions } from "./guest-actions.tsx";
import { GuestFacts, NaraFacts } from "./nara-facts.tsx";
import * as shown from "./shown-in-village.ts";
import type { VillageHost } from "./village-host.ts";
import { createVillageStage, VillageStage } from "./village-stage.tsx";
import "./guests.css";

/** How long the feedback to a click replaces the status line. */
const feedbackMs = 10_000;
const reactionMs = 2800;

interface GuestsProps {
  readonly page: ScenePage;
  /**
   * The feedback to the user's actions. While it has a text, that text replaces the status line.
   */
  readonly feedback: CommandFeedback;
  readonly host?: VillageHost | undefined;
  /** Says why the user's nara is not running. Only the host is shown meanwhile. */
  readonly absence?: ShownText | undefined;
  /** Whether the texts and buttons appear only after a tap on a nara. */
  readonly isCompact?: boolean;
  /** The nara that the user has kept, which the user sees in place of the guest. */
  readonly shownAs?: CreatureAppearance | undefined;
  /** Whether the user's nara is shown waving. */
  readonly isWaving?: boolean;
  readonly areOthersHidden?: boolean;
  /** The SVG of a landscape. */
  readonly scenery?: string;
  /** A button that is always visible, beside the number of visitors. */
  readonly offer: JSX.Element;
  /** Additional buttons, shown while no nara is selected. */
  readonly children?: JSX.Element;
}

export const Guests = (props: GuestsProps) => {
  const { page, feedback } = props;
  const { client, catalogue, creatures, now } = page;
  const names = page.names.withoutNicknames();
  const { shownName } = names;
  const { village: texts, scene, touch, games, common } = catalogue;
  let root!: HTMLDivElement;
  let statusLine!: HTMLParagraphElement;
  let footer!: HTMLElement;
  const stage = createVillageStage(() => props.host !== undefined);
  const { partOf } = stage;
  /** The selection ends when its guest leaves, falls asleep or wakes up. */
  const [choice, setChoice] = createSignal<{ readonly name: string; readonly isAsleep: boolean }>();
  const chosenName = (): string | undefined => choice()?.name;
  const [isOpen, setOpen] = createSignal(false);
  const [isHostGreeted, setHostGreeted] = createSignal(false);

  const isRunning = createMemo(() => props.absence === undefined);
  const startCompany = () =>
    createCompany({
      page,
      names,
      // Animate only the avatar and its name, so that the buttons do not move away from the
      // pointer. A compact village has no room for that.
      stage: () => ({
        ...stage,
        body: (name) => (props.isCompact ? undefined : partOf(name, ".figure")),
      }),
      slotCount: () => Math.max(1, stage.capacity() - 1),
      pinnedName: chosenName,
      host: () => props.host?.nara,
      keptName: () => props.shownAs?.name,
      showsOthers: () => !props.areOthersHidden,
      onScene,
    });
  const company = createMemo(on(isRunning, (runs) => (runs ? startCompany() : undefined)));
  const shownMe = (): CreatureAppearance => props.shownAs ?? client.view.me;
  const neighbours = () => company()?.neighbours() ?? [];
  const sleepers = () => company()?.sleepers() ?? [];
  const played = () => company()?.played() ?? [];
  const hostNara = createMemo(() => {
    const nara = props.host?.nara;
    return nara && company()?.isHostHere() ? { ...nara, isOnline: true } : nara;
  });
  const chosenHost = () => (hostNara()?.name === chosenName() ? props.host : undefined);
  const chosenGuest = createMemo(() =>
    (choice()?.isAsleep ? sleepers() : neighbours()).find(({ name }) => name === chosenName()),
  );
  const chosenHere = createMemo(() => (chosenHost()?.nara ?? chosenGuest())?.name);
  const sentence = (): ShownText =>
    shown.sentenceIn(texts, scene, played(), client.view.me.name, shownName);

  /**
   * Called when a scene starts. While a nara is selected, the status line does not describe scenes.
   * A scene that involves the user's nara is then shown as feedback instead, unless that would hide all
   * that there is to see of a sleeper or of the host.
   */
  function onScene(crowd: readonly News[]): void {
    if (!chosenGuest() || choice()?.isAsleep || feedback.busy()) return;
    const { name } = client.view.me;
    if (crowd.some((news) => isAddressedTo(news, name) || (news.isMine && feedback.text() === "")))
      feedback.show(sentence());
  }

  /** Does not steal the focus from the embedding website, where the visitor may be typing. */
  const focus = (element: HTMLElement | null | undefined): void => {
    if (document.hasFocus()) element?.focus({ preventScroll: true });
  };
  const focusActions = (): void => focus(footer.querySelector<HTMLElement>("button:enabled"));
  const focusNara = (name?: string): void =>
    focus(
      partOf(name, "button") ??
        partOf(company()?.me.name, "button") ??
        stage.area.querySelector("button"),
    );
  /** Clears the selection. This removes the action buttons, so the focus must move. */
  const endChoice = (): void => {
    const name = chosenHere();
    setChoice(undefined);
    if (props.isCompact) focusActions();
    else focusNara(name);
  };
  const close = (): void => {
    setChoice(undefined);
    setOpen(false);
    focusNara();
  };
  createEffect(() => chosenName() !== undefined && !chosenHere() && endChoice());
  listen(window, "keydown", ({ key }: KeyboardEvent) => {
    if (key !== "Escape" || document.querySelector("dialog[open]")) return;
    if (chosenHere()) endChoice();
    else if (props.isCompact) close();
  });
  // The texts and buttons of a small village scroll. `scrollIntoView` would scroll the website too.
  createEffect(
    on([isOpen, chosenHere, feedback.text], () => {
      const { offsetTop, offsetHeight } = statusLine;
      const top = offsetTop + Math.min(0, offsetHeight + footer.offsetHeight - root.clientHeight);
      if (props.isCompact && isOpen()) root.scrollTo({ top });
    }),
  );

  let pats = 0;
  const pat = (name: string | undefined): void => creatures.in(partOf(name, "") ?? root)?.pat();
  const choose = (name: string, isAsleep: boolean): void => {
    feedback.show("");
    setChoice(name === chosenName() ? undefined : { name, isAsleep });
  };
  const tap = (name: string, isAsleep: boolean): void => {
    pat(name);
    if (name === company()?.me.name) {
      const me = shownMe();
      feedback.show(
        touch.withName(shownName(me.name), touchReaction(touch, me.personality, "pat", pats++)),
      );
    } else choose(name, isAsleep);
    if (!props.isCompact) return;
    setOpen(true);
    focusActions();
  };
  createEffect(() => props.isWaving && props.isCompact && pat(undefined));
  /** The naras that a compact village offers one by one, because it may have no room for them. */
  const others = () =>
    props.areOthersHidden ? [] : [...shown.guestsFirst(neighbours()), ...sleepers()];
  const chooseNext = (): void => {
    const all = others();
    const at = (all.findIndex(({ name }) => name === chosenName()) + 1) % all.length;
    const next = all[at];
    if (next) choose(next.name, at >= neighbours().length);
  };

  const greet = (host: VillageHost) =>
    feedback.send(
      async () =>
        (await host.greet())
          ? { ok: true, value: host.shownName }
          : { ok: false, error: texts.notGreeted },
      (name) => {
        pat(host.nara.name);
        setHostGreeted(true);
        return texts.greeted(name);
      },
    );
  createEffect(() => isHostGreeted() && runAfter(reactionMs, () => setHostGreeted(false)));
  const firstAwake = () =>
    company()
      ?.cast()
      .find(({ online }) => online === "ONLINE")?.name;
  /**
   * Greets the host, or else waves at the first online nara. It does not select that nara, because
   * the buttons would change under the pointer.
   */
  const sayHello = (): unknown => {
    if (props.host) return greet(props.host);
    const name = firstAwake();
    if (name === undefined) return;
    const waved = catalogue.interactionResults.waved(shownName(name));
    return feedback.sendCommand("wave", [name], () =>
      chosenHere() ? waved : phrase`${waved} ${plain(texts.chooseNara)}.`,
    );
  };

  /** Returns the status text for the user's last action, if there is one. */
  const actionText = (): ShownText | undefined => {
    const name = chosenGuest()?.name;
    if (name !== undefined && feedback.busy()) return texts.waitingFor(shownName(name));
    const game = played().map(shown.gameIn)[0];
    // While a game is being animated, describe that game, even if `feedback` holds the result of
    // another game.
    if (game !== undefined && company()?.isActing(game.name) && !feedback.hasFailed())
      return game.name === name ? gameResult(games, game, shownName) : sentence();
    return feedback.text() === "" ? undefined : feedback.text();
  };
  /** The host does not depend on the guest's connection, so its warnings make way for a greeting. */
  const urgentText = (): ShownText | undefined => {
    const warning = isRunning() ? listConnectionWarnings(catalogue.notices, client)[0] : undefined;
    if (!props.host) return warning ?? actionText();
    return actionText() ?? (chosenHost() ? undefined : (props.absence ?? warning));
  };
  const news = (): ShownText => {
    if (props.areOthersHidden) return texts.othersHidden(shownName(shownMe().name));
    const status = { played: played(), hostName: hostNara()?.name, shownAs: props.shownAs?.name };
    return shown.newsIn(texts, scene, client.view, status, now(), shownName);
  };
  const introduce = ({ name, lastSeenAtMs }: NeighbourView | SleepingGuest): ShownText =>
    choice()?.isAsleep
      ? texts.sleeperChosen(shownName(name), common.timeAgo(now(), lastSeenAtMs))
      : texts[shown.isGuest(name) ? "guestChosen" : "residentChosen"](shownName(name));
  const introduceHost = ({ shownName, isConnected }: VillageHost): ShownText =>
    texts.hostChosen[isConnected ? (hostNara()?.isOnline ? "awake" : "asleep") : "unknown"](
      shownName,
    );
  /** Returns the selected nara, unless the status line has something else to say. */
  const described = <Nara,>(nara: Nara) => (urgentText() === undefined ? nara : undefined);
  const statusText = (): ShownText => {
    const [host, guest] = [chosenHost(), chosenGuest()];
    return urgentText() ?? (host ? introduceHost(host) : guest ? introduce(guest) : news());
  };
  createEffect(() => {
    if (feedback.text() !== "") runAfter(feedbackMs, () => feedback.show(""));
  });

  return (
    <div
      class="readers"
      classList={{ compact: props.isCompact, open: isOpen(), waiting: !isRunning() }}
      ref={root}
    >
      <header>
        <p class="how-many">{shown.hereText(texts, neighbours(), company()?.thisWeek())}</p>
        {props.offer}
      </header>
      <VillageStage
        page={page}
        stage={stage}
        company={company()}
        shownAs={props.shownAs}
        host={hostNara()}
        hostName={props.host?.shownName}
        isHostGreeted={isHostGreeted()}
        isWaving={props.isWaving}
        chosenName={chosenHere()}
        shownName={shownName}
        scenery={props.scenery}
        onTap={tap}
      />
      <p class="news" role="status" ref={statusLine}>
        <span>
          <Prose text={statusText()} />
        </span>{" "}
        <Show keyed when={described(chosenGuest())}>
          {(nara) => <GuestFacts page={page} nara={nara} />}
        </Show>
        <Show when={described(chosenHost())}>
          {(host) => <NaraFacts page={page} aura={host().nara.aura} clout={host().nara.clout} />}
        </Show>
      </p>
      <footer ref={footer}>
        <Show when={!chosenGuest() && (props.host || !props.areOthersHidden)}>
          <button
            type="button"
            class="primary"
            disabled={!props.host && firstAwake() === undefined}
            onClick={sayHello}
          >
            <span aria-hidden="true">👋</span> {texts.sayHello}
          </button>
        </Show>
        <Show when={chosenHost()}>
          {(host) => (
            <a
              class="button"
              href={embedPathOf("profile", { ...host().subject, site: undefined })}
              target="_blank"
              rel="noopener"
            >
              {texts.visit}
            </a>
          )}
        </Show>
        <Show when={!choice()?.isAsleep && chosenGuest()}>
          {(guest) => (
            <GuestActions
              page={page}
              feedback={feedback}
              name={guest().name}
              shownName={shownName}
            />
          )}
        </Show>
        <Show when={props.isCompact && others().length > 0}>
          <Action text={texts.nextNara} onClick={chooseNext} />
        </Show>
        <Show when={chosenHere()} fallback={props.children}>
          <Action
            text={choice()?.isAsleep || props.isCompact ? texts.back : "×"}
            label={texts.back}
            onClick={endChoice}
          />
        </Show>
        <Show when={props.isCompact}>
          <Action text="×" label={common.close} onClick={close} />
        </Show>
      </footer>
    </div>
  );
};
