/**
 * The page's end of the page protocol: keeps the host's state in a Solid store and sends commands.
 * When a message is missing, it says hello again and gets a new snapshot.
 */
import { batch, createComputed, createSignal, untrack } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import type { Catalogue } from "../../locales/catalogue.ts";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { CarriedPostcard } from "../../nara/view/view.ts";
import type { NaraView, ViewPartName } from "../../nara/view/view-parts.ts";
import type { HostTrouble } from "../../worker/page/connect.ts";
import {
  type CommandInputs,
  type CommandName,
  type CommandResults,
  commandTimeoutMs,
  type HostState,
  type PageView,
  type Settings,
  type StorageState,
  type ToHost,
  type ToPage,
  viewPartOf,
  withDelta,
} from "../../worker/protocol.ts";
import type { WithKnownLooks } from "./known-looks.ts";
import { withFriends, withoutHiddenNicknames } from "./neighbour-list.ts";

/** The connection to the host (src/worker/page/connect.ts). */
export interface NaraConnection {
  post(message: ToHost): void;
  onMessage(listener: (message: ToPage) => void): void;
  /** Says why the nara does not answer; undefined when it answers again. */
  onTrouble(listener: (trouble: HostTrouble | undefined) => void): void;
  /** Asks the host for a welcome and a snapshot. */
  hello(): void;
}

/** A carried postcard as its sender wrote it. */
export type WrittenPostcard = Pick<CarriedPostcard, "from" | "message">;

export type NaraClient = ReturnType<typeof createNaraClient>;

type HostStatus =
  | Exclude<HostState, { status: "running" }>
  | Omit<Extract<HostState, { status: "running" }>, "view" | "settings" | "storage">;

export const createNaraClient = (
  connection: NaraConnection,
  texts: Catalogue["client"],
  withKnownLooks: WithKnownLooks = (neighbours) => neighbours,
) => {
  const [host, setHost] = createSignal<HostStatus>({ status: "starting" });
  const [view, setView] = createStore<Partial<NaraView>>({});
  const [settings, setSettings] = createSignal<Settings>();
  const [clockOffsetMs, setClockOffsetMs] = createSignal(0);
  const [storage, setStorage] = createSignal<StorageState>("working");
  const [writtenCards, setWrittenCards] = createSignal<readonly WrittenPostcard[]>([]);
  const notRunningYet = (): Error => new Error("no nara has run here yet");
  const [trouble, setTrouble] = createSignal<string | undefined>();
  const openCommands = new Map<number, (result: Outcome<unknown>) => void>();
  let copy: HostCopy = emptyCopy;
  let shownNeighbours: NaraView["neighbours"] = [];
  let lastId = 0;
  let isHelloSent = false;

  // Solid's types do not accept a path that is found in a loop.
  const writeView = setView as (...pathAndValue: readonly unknown[]) => void;

  /** If all items keep their places, only the changed ones are written, because a delta changes few. */
  const showList = (name: ViewPartName, key: string, next: Items, before: Items): void => {
    if (next.length < before.length || before.some((item, at) => next[at]?.[key] !== item[key])) {
      writeView(name, reconcile(deepCopy(next), { key }));
      return;
    }
    next.forEach((item, at) => {
      if (item !== before[at]) writeView(name, at, reconcile(deepCopy(item)));
    });
  };

  const neighboursIn = ({ neighbours, friends }: NaraView) =>
    withoutHiddenNicknames(withKnownLooks(withFriends(neighbours, friends)), friends);

  const showView = (next: NaraView, before: NaraView | undefined): void => {
    for (const name of Object.keys(next) as ViewPartName[]) {
      const hasOtherFriends = name === "neighbours" && next.friends !== before?.friends;
      if (next[name] === before?.[name] && !hasOtherFriends) continue;
      const partBefore = name === "neighbours" ? before && shownNeighbours : before?.[name];
      if (name === "neighbours") shownNeighbours = neighboursIn(next);
      const part = name === "neighbours" ? shownNeighbours : next[name];
      if (name === "postcards")
        setWrittenCards(
          next.postcards.carriedCards.map(({ from, message }) => ({ from, message })),
        );
      const { key } = viewPartOf(name);
      if (isList(part) && isList(partBefore)) showList(name, key, part, partBefore);
      else writeView(name, reconcile(deepCopy(part), { key }));
    }
  };

  const show = (state: HostState, before: HostState): void => {
    if (state.status !== "running") {
      // Another host continues the nara in a moment. Open dialogs stay open.
      if (state.status !== "starting") setHost(state);
      return;
    }
    batch(() => {
      showView(state.view, before.status === "running" ? before.view : undefined);
      setSettings(state.settings);
      setStorage(state.storage);
      const { status, village } = state;
      const shown = host();
      if (shown.status !== status || shown.village !== village) setHost({ status, village });
    });
  };

  /** A host that restarted does not answer earlier commands. */
  const refuseOpenCommands = (): void => {
    for (const answer of openCommands.values()) {
      answer({ ok: false, refusal: texts.restarted });
    }
    openCommands.clear();
  };

  connection.onMessage((message) => {
    if (message.type === "result") {
      openCommands.get(message.id)?.(message.result);
      openCommands.delete(message.id);
      return;
    }
    const step = applyMessage(copy, message);
    if (step.kind === "gap") {
      if (!isHelloSent) connection.hello();
      isHelloSent = true;
    } else if (step.kind === "changed") {
      if (copy.epoch !== "" && step.copy.epoch !== copy.epoch) refuseOpenCommands();
      const before = copy.host;
      copy = step.copy;
      if (message.type === "state") setClockOffsetMs(message.clockOffsetMs ?? 0);
      if (message.type !== "welcome") show(copy.host, before);
      isHelloSent = false;
    }
  });
  connection.onTrouble((found) => setTrouble(found && texts.trouble[found.type]));
  connection.hello();

  return {
    /** The state of the host, without the view. */
    host,
    /** Why the nara does not answer, in a sentence; undefined while it answers. */
    trouble,
    /** The time of the nara minus that of the device. */
    clockOffsetMs,
    /** The time of the nara, Unix milliseconds. Use it instead of `Date.now()`: the device may be wrong. */
    nowMs: () => Date.now() + untrack(clockOffsetMs),
    /** Unless it is "working", the nara and all changes are only in memory. */
    storage,
    /** See `HostState`. */
    isRestored: () => copy.host.status === "running" && copy.host.isRestored === true,
    /**
     * A Solid store: components read fields, and only what changed is rendered again. Throws before
     * `host().status` was "running" for the first time; so does `settings`.
     */
    get view() {
      if (untrack(settings) === undefined) throw notRunningYet();
      return view as PageView;
    },
    /** What the person chose. The view shows what is in effect. */
    settings: () => {
      const chosen = settings();
      if (chosen === undefined) throw notRunningYet();
      return chosen;
    },
    /** From now on, the view shows carried postcards with these messages. `translate` is tracked. */
    translatePostcards: (translate: (card: WrittenPostcard) => string) =>
      // A computation runs before effects, so these never see the original message.
      createComputed(() => {
        for (const [index, card] of writtenCards().entries())
          writeView("postcards", "carriedCards", index, "message", translate(card));
      }),
    /** Resolves with the host's answer. A refusal is a sentence for a person. Never rejects. */
    ask<Name extends CommandName>(name: Name, input: CommandInputs[Name]) {
      lastId += 1;
      const id = lastId;
      return new Promise<Outcome<CommandResults[Name]>>((answer) => {
        const timer = setTimeout(() => {
          openCommands.delete(id);
          answer({ ok: false, refusal: texts.noAnswer });
        }, commandTimeoutMs(name));
        openCommands.set(id, (result) => {
          clearTimeout(timer);
          answer(result as Outcome<CommandResults[Name]>);
        });
        connection.post({ type: "command", id, name, input });
      });
    },
  };
};

type Items = readonly Readonly<Record<string, unknown>>[];
const isList = (part: unknown): part is Items => Array.isArray(part);

/**
 * The store updates its objects in place, so none may appear in it twice. Unlike `structuredClone`, this
 * also separates objects that are shared within the value, such as the default aura of new neighbours.
 */
function deepCopy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(deepCopy);
  if (typeof value !== "object" || value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, deepCopy(member)]));
}

// The page's copy of the host's state: one snapshot, then deltas without a gap (src/worker/protocol.ts). Pure
// functions.

export interface HostCopy {
  /** "" until the host's first welcome. */
  readonly epoch: string;
  /** Number of the last state or delta. */
  readonly seq: number;
  readonly host: HostState;
}

export type ApplyResult =
  | { readonly kind: "same" }
  | { readonly kind: "changed"; readonly copy: HostCopy }
  /** A message is missing, or the host is another one: the page must say hello again. */
  | { readonly kind: "gap" };

export const emptyCopy: HostCopy = { epoch: "", seq: 0, host: { status: "starting" } };

export const applyMessage = (copy: HostCopy, message: ToPage): ApplyResult => {
  switch (message.type) {
    case "welcome":
      return message.epoch === copy.epoch
        ? { kind: "same" }
        : { kind: "changed", copy: { ...copy, epoch: message.epoch, seq: 0 } };
    case "state":
      return {
        kind: "changed",
        copy: { epoch: message.epoch, seq: message.seq, host: message.state },
      };
    case "delta": {
      if (message.epoch !== copy.epoch) return { kind: "gap" };
      if (message.seq <= copy.seq) return { kind: "same" };
      if (message.seq !== copy.seq + 1 || copy.host.status !== "running") return { kind: "gap" };
      const host = { ...copy.host, view: withDelta(copy.host.view, message.delta) };
      return { kind: "changed", copy: { ...copy, seq: message.seq, host } };
    }
    case "result":
      return { kind: "same" };
  }
};
