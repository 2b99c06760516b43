/** The title of each view, for the tab of the browser and for link previews. */
import type { ViewName } from "../../../addresses.ts";

export const titlesTexts = {
  topic: "titles" as const,
  views: {
    home: () => "nara",
    neighbours: () => "Neighbours",
    nara: (name) => name,
    checkpoints: (name) => `Checkpoints of ${name}`,
    game: (name) => `Game with ${name}`,
    memoriesOf: (name) => `Memories of ${name}`,
    memories: () => "All memories",
    event: () => "Event",
    clout: () => "Clout",
    post: () => "Postcards",
    postcard: () => "Postcard",
    album: () => "Album",
    me: () => "Me",
    notebook: () => "Notebook",
    bring: () => "Bring your nara here",
    keep: () => "Keep this creature",
    readers: (website) => `Readers of ${website}`,
    settings: () => "Settings",
    about: () => "What is this?",
  } satisfies Readonly<Record<ViewName, (subject: string) => string>>,
};
