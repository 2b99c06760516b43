/** The opinions of the nara, and how much each event counts for them. */

export const opinionsTexts = {
  topic: "opinions" as const,
  beliefs: {
    online: "Online status",
    "start-time": "First seen",
    restarts: "Restarts",
    "last-restart": "Last restart",
    uptime: "Time awake",
    clout: "How much your nara likes it",
  },
  /** One event is only a part of the clout. */
  cloutOfEvent: "clout from this event",
  status: {
    kept: "believed",
    outlier: "too different",
    superseded: "replaced",
    untrusted: "not trusted yet",
  },
  statusMeaning: {
    kept: "Your nara's opinion includes this.",
    outlier: "This is too different from what the others say, so it is ignored.",
    superseded: "Something newer or better proven replaced this.",
    untrusted: "Your nara has not known this witness for long enough.",
  },
  unknown: "unknown",
  never: "never",
  online: "online",
  notOnline: "not online",
  manyWitnesses: "many witnesses",
};
