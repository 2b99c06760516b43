/** Puts the souvenirs of the nara into the album while a page is open. */
import { createEffect, on } from "solid-js";
import type { Album } from "../../../base/album.ts";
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
 * @param onKept called after each time. `isStored` is false if the browser refuses to store them.
 */
export const keepSouvenirs = (
  client: Pick<NaraClient, "view" | "ask">,
  album: Pick<Album, "add" | "read">,
  onKept: (isStored: boolean) => void = () => {},
): void => {
  const { view } = client;
  const games = () => gamesOfPerson(view.timeline);
  const latest = (): string =>
    [
      ...[view.me.id, view.postcards.home[0]?.id, games().at(-1)?.atMs],
      view.postcards.carriedCards.map(({ answer }) => answer).join(""),
      view.timeline.findLast(({ action, isMine }) => action === "stamp" && isMine)?.id,
      view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held,
    ].join();

  const keep = async (): Promise<void> => {
    const found = [
      ...view.postcards.home.map((card) => postcardSouvenir(card, view)),
      ...games().map((line) => gameSouvenir(line, view)),
    ];
    const kept = souvenirsOf(await album.read(), view.me.id);
    found.push(...stampSouvenirs(returnedCards(kept, view.postcards.home), view));
    const checkpoints = await client.ask("checkpoints", { name: view.me.name });
    if (checkpoints.ok) {
      found.push(...checkpoints.value.map((one) => checkpointSouvenir(one, view)));
    }
    await album.add(found);
  };

  createEffect(
    on(latest, () => {
      keep().then(
        () => onKept(true),
        () => onKept(false),
      );
    }),
  );
};
