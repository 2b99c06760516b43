/** Puts the souvenirs of the nara into the album while a page is open. */
import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import type { NaraClient } from "../../../base/nara-client.ts";
import {
  checkpointSouvenir,
  gameSouvenir,
  gamesOfPerson,
  postcardSouvenir,
  returnedCards,
  souvenirsOf,
  stampSouvenirs,
} from "../souvenir.ts";

/**
 * Adds the present souvenirs, and later each new one, until the component that called this is removed.
 *
 * @returns why the latest ones could not be saved; undefined if they were
 */
export const keepSouvenirs = (
  client: Pick<NaraClient, "view" | "ask" | "storage">,
): Accessor<string | undefined> => {
  const [error, setError] = createSignal<string>();
  const { view } = client;
  const games = () => gamesOfPerson(view.timeline);
  const latest = (): string =>
    [
      ...[view.me.id, view.postcards.home[0]?.id, games().at(-1)?.atMs],
      view.postcards.carriedCards.map(({ answer }) => answer).join(""),
      view.timeline.findLast(({ action, isMine }) => action === "stamp" && isMine)?.id,
      view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held,
    ].join();

  const keep = async () => {
    const found = [
      ...view.postcards.home.map((card) => postcardSouvenir(card, view)),
      ...games().map((line) => gameSouvenir(line, view)),
    ];
    const album = await client.ask("listSouvenirs", []);
    if (!album.ok) return album;
    const kept = souvenirsOf(album.value, view.me.id);
    found.push(...stampSouvenirs(returnedCards(kept, view.postcards.home), view));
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
