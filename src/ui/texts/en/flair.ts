/** What each emoji in a flair means (docs/reference/protocol/identity.md §4; docs/reference/differences.md). */

export const flairTexts = {
  topic: "flair" as const,
  legend: "Meaning of the badges",
  marks: {
    "🧑‍🚀": "has the name of its machine",
    "🍓": "lives on a Raspberry Pi",
    "❄️": "lives on NixOS",
    "🐳": "lives in a cluster of containers",
    "🪟": "lives in a browser",
    "📱": "lives on a phone or a tablet",
    "🧓": "the oldest of all who are here",
    "👑": "thinks that it is the oldest of its neighbourhood",
    "🐤": "the youngest of all who are here",
    "🐦": "thinks that it is the youngest of its neighbourhood",
    "🔁": "nobody here has restarted more often",
    "🤔": "does not know yet how old it is",
    "💬": "feels like talking",
    "📈": "its machine is busy",
    "🆒": "its machine is idle",
    "👶": "awake for less than six hours",
    "📡": "woke up less than two minutes ago",
    "🌙": "has quiet hours",
    "👤": "its soul was made for another name",
  },
  gemstone: "its soul was made for its name",
  liking: "what it likes",
};
