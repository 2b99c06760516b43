/**
 * The inputs of the Network page's panels. A panel knows neither the worker nor the router: it reads
 * plain data from a source, which may be any nara, and passes it to components that only draw.
 */
import type { Component } from "solid-js";
import type { ActivityOf } from "../../../../app/activity/activity.ts";
import type { TraceBatch } from "../../../../app/view/trace-view.ts";
import type { NaraView } from "../../../../app/view/view-parts.ts";
import type { Cancel } from "../../../../nara/base/ports.ts";
import type { QuerySource } from "../../../context/query.ts";

/** The nara that is being watched. */
export interface NetworkSource extends QuerySource {
  /** A Solid store. */
  readonly view: Pick<
    NaraView,
    "me" | "neighbours" | "plaza" | "mesh" | "memory" | "checkpoints" | "postcards" | "stash"
  >;
  /** Subscribes to the trace. No batches arrive while the page is hidden. */
  onTrace(listener: (batch: TraceBatch) => void): Cancel;
}

export const tabs = ["log", "opinions", "map", "memory"] as const;

/** What the user has selected. The names and the id come from the URL, so they can be any text. */
export interface NetworkSelection {
  /** The panel that a narrow screen shows. The default is the log. */
  readonly tab?: (typeof tabs)[number] | undefined;
  /** The name of the nara whose details are open. All panels are filtered by it. */
  readonly nara?: string | undefined;
  /** Filters like `nara`, without opening the details. The panels receive it as `nara`. */
  readonly about?: string | undefined;
  /** The two naras of the opinion whose details are open. */
  readonly giver?: string | undefined;
  readonly subject?: string | undefined;
  /** The id of the event that is unfolded in the log. */
  readonly event?: string | undefined;
  /** The moment to which the log and the opinions are rewound. The default is the present. */
  readonly atMs?: number | undefined;
  /** The text in the log's search field. */
  readonly search?: string | undefined;
  /** The chosen categories of the log, separated by spaces. */
  readonly categories?: string | undefined;
}

/** An earlier moment, and whether the nara has the events from which to replay it. */
export interface Past {
  readonly atMs: number;
  /** `partial`: what happened just before the moment is forgotten, so its totals are too low. */
  readonly state: "remembered" | "partial" | "forgotten" | "incomplete";
}

/** Returns whether the opinions of a moment can be shown. Those of the present always can. */
export const isKnown = (past: Past | undefined): boolean =>
  past === undefined || past.state === "remembered" || past.state === "partial";

/** Holds the reader's place in the log for one entry of the browser's history. */
export interface PlaceStore {
  read(): unknown;
  write(place: unknown): void;
}

export const hasDetails = ({ nara, giver, subject }: NetworkSelection): boolean =>
  Boolean(nara || (giver && subject));

export interface PanelProps {
  /** Not reactive: the panels are rebuilt for another source. */
  readonly source: NetworkSource;
  readonly selection: NetworkSelection;
  /** The moment to show. During a drag, it is ahead of the selection's. */
  readonly past?: Past | undefined;
  readonly placeStore?: PlaceStore;
  /** Shows and reports what the author of an event has written. The lab has no strangers. */
  readonly WrittenReason?: Component<{ readonly activity: ActivityOf<"tease" | "gossip"> }>;
  /** Changes the given parts of the selection. `undefined` clears a part. */
  readonly onSelect: (change: NetworkSelection) => void;
}
