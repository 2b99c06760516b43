/** Puts the souvenirs of the nara into the album while a page is open. */
import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import { listActivities } from "../../../base/activity.ts";
import { usePage } from "../../../base/page-context.ts";
import {
  checkpointSouvenir,
  residentPostcardSouvenir,
  returnedCards,
  souvenirsIn,
  souvenirsOf,
} from "../souvenir.ts";

/**
 * Adds the current souvenirs, and later each new one, until the component that called this is removed.
 *
 * @returns why the latest ones could not be saved; undefined if they were
 */
export const keepSouvenirs = (): Accessor<string | undefined> => {
  const { client, identifyPostcard } = usePage();
  const [error, setError] = createSignal<string>();
  const { view } = client;
  const activities = createMemo(() => listActivities(view));
  const fromResidents = () =>
    view.postcards.carriedCards.flatMap((card) => {
      const id = identifyPostcard(card);
      return id === undefined ? [] : residentPostcardSouvenir(id, card, view);
    });
  /** Changes whenever there may be a new souvenir. */
  const latest = (): string =>
    [
      view.me.id,
      ...[...souvenirsIn(activities(), [], view), ...fromResidents()].map(({ id }) => id),
      activities().findLast(({ type, isMine }) => type === "stamp" && isMine)?.id,
      view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held,
    ].join();

  const keep = async () => {
    const album = await client.ask("listSouvenirs", []);
    if (!album.ok) return album;
    const ownCards = returnedCards(souvenirsOf(album.value, view.me.id), view.postcards.home);
    const found = [...souvenirsIn(activities(), ownCards, view), ...fromResidents()];
    const checkpoints = await client.ask("checkpoints", { name: view.me.name });
    if (checkpoints.ok) {
      found.push(...checkpoints.value.map((one) => checkpointSouvenir(one, view)));
    }
    return client.ask("addSouvenirs", [found]);
  };

  createEffect(
    on([createMemo(latest), client.storage], async () => {
      const saved = await keep();
      setError(saved.ok ? undefined : saved.refusal);
    }),
  );
  return error;
};
