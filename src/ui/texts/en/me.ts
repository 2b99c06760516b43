/** The page about my nara. */

export const meTexts = {
  topic: "me" as const,
  moodAndUptime: (mood: string, uptime: string) => `${mood}, awake ${uptime}`,
  aboutBarrio: "Its neighbourhood follows from how fast its neighbours answer, so it may change.",
  itsLife: "Its life",
  belongings: "What it keeps",
  album: "Album",
  albumContents: "postcards, stamps, games, checkpoints",
  clout: "Clout",
  checkpoints: "Checkpoints",
  voting: "vote in progress",
  notebook: "Notebook",
  noteInDanger: "not safe now",
  noteKeptBy: (confidants: number) => `kept by ${confidants}`,
  memories: "All memories",
  settings: "Settings",
  backup: "Backup",
  backupContents: "secret key",
  name: "Name",
  devices: "Devices",
  manners: "Behaviour",
  connection: "Connection",
  memory: "Memory",
  language: "Language",
  languageNotStored:
    "This browser does not let the page store your choice. Change the language of the browser instead.",
};
