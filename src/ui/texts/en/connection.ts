/** The settings for the plaza, the mesh and the web API, and the rejected messages. */
import { withThinSpaces } from "../amounts.ts";

export const connectionTexts = {
  topic: "connection" as const,
  address: "Address",
  plaza: {
    title: "Plaza",
    introduction: <Part>(strong: (words: string) => Part) => [
      "The ",
      strong("plaza"),
      " is where naras talk in public. All naras on it receive every message.",
    ],
    connectedFor: (duration: string) => `Connected for ${duration}`,
    notConnected: (reason: string) => `Not connected: ${reason}.`,
    ofThisPage: "Plaza of this page",
    another: "Another plaza",
    addressHint: "An MQTT broker with WebSocket. The address begins with wss:// or ws://.",
    warning:
      "Your nara keeps its soul, but forgets its memories. Its note stays with its friends on the old plaza.",
    saved: "Saved. Your nara connects to this plaza now.",
  },
  badUrl: {
    empty: "Enter the address of the plaza.",
    unreadable: "This is not an address. Enter one like wss://plaza.example:9001/mqtt.",
    plainMqtt:
      "A page can reach a broker only over WebSocket. Ask its operator for the wss:// or ws:// address.",
    otherProtocol: "The address must begin with wss:// or ws://.",
  },
  mesh: {
    title: "Mesh",
    introduction: <Part>(strong: (words: string) => Part) => [
      "On the ",
      strong("mesh"),
      ", naras call each other directly, for example to exchange news, memories and postcards. A relay accepts the calls for your nara.",
    ],
    noAddress: "none",
    canCall: "Can call",
    neighbours: (count: number) =>
      count === 1 ? "1 neighbour" : `${withThinSpaces(count)} neighbours`,
    newsSent: "News sent",
    newsReceived: "News received",
    /** Follows the number of news. */
    lastNews: (ago: string) => `, last one ${ago}`,
    missingTitle: "At the moment:",
    missing: {
      calls: "Other naras cannot call it.",
      zines: "It exchanges no news.",
      memories: "It does not fetch events that it missed.",
      messages: "It sends no messages to single naras.",
      plaza: "It does not use the plaza.",
    },
    transportsTitle: "Connections",
    transports: {
      auto: "Automatic: both, or only the plaza while others cannot call your nara",
      hybrid: "Both: the plaza and direct calls",
      mqtt: "Only the plaza",
      gossip: "Only direct calls",
    },
  },
  webApi: {
    title: "Web API",
    label: "Public web API",
    meaning:
      "anybody can read which naras yours knows and what it remembers, for example with a dashboard",
    notOpenYet: "It opens when other naras can call yours.",
    openAt: <Part>(url: Part) => ["Open at ", url],
  },
  rejected: {
    title: "Rejected messages",
    introduction:
      "Your nara checks every message, and rejects those that are invalid or not useful. This table counts messages that look broken or forged.",
    none: "No message was rejected yet.",
    reason: "Reason",
    messages: "Messages",
  },
};
