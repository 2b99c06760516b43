/** The page's view of the album, which is user data. */
import type { Souvenir } from "../../nara/services/user-data/album.ts";
import { askNara } from "./ask-nara.ts";
import { usePage } from "./page-context.ts";

export type { Souvenir };

/** The souvenirs, newest first. They are reloaded when another tab or device changes them. */
export function useAlbum() {
  const { view } = usePage().client;
  const { value, trouble } = askNara("listSouvenirs", (): [] => [], {
    again: () => [view.me.id, view.album.revision],
  });
  return {
    souvenirs: (): readonly Souvenir[] => value() ?? [],
    isLoading: (): boolean => value() === undefined && trouble() === undefined,
  };
}
