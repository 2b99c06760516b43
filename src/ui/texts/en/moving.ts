/** Moving a nara between devices, and the pages that are shown while it is somewhere else. */

export const movingTexts = {
  topic: "moving" as const,
  introduction: <Part>(name: Part) => [
    name,
    " lives on one device at a time: the one where you opened it last. When it moves, its memories and souvenirs move too.",
  ],
  moveAway: "Move to another device",
  bringHere: "Bring a nara here",
  code: {
    label: "Code",
    invalid: "A code has 20 letters and digits.",
    scan: "Scan",
    camera: "Camera",
    noCamera: "The camera cannot be used. Type the code instead.",
    picture: "QR code for the other device",
  },
  away: {
    onlyThisComputer: <Part>(host: string, command: Part) => [
      `A phone cannot open this page at ${host}, because this address works on this computer only. The server must run with `,
      command,
      ". On the phone, open the address that it prints.",
    ],
    scanThere: "Scan this code with the camera of the other device.",
    packing: "Packing…",
    newCode: "Show a new code",
    typeThere: <Part>(italic: (words: string) => Part, isSecondWay: boolean) => [
      `${isSecondWay ? "Or open" : "Open"} this page on the other device, choose `,
      italic("Me"),
      ", ",
      italic("Devices"),
      ", ",
      italic("Bring a nara here"),
      ", and type this code:",
    ],
    warning:
      "The code works once, for five minutes. Show it to nobody else, because anybody who has it gets your nara.",
    enterCode:
      "If the other device shows a code, scan or enter it here. Never enter a code from a message or a website: its sender would get your nara.",
    send: "Send",
    sending: "Sending your nara…",
    sent: "Sent. Go on at the other device.",
  },
  here: {
    title: "Bring your nara here",
    scanThere: <Part>(italic: (words: string) => Part) => [
      "On the other device, open ",
      italic("Me"),
      ", ",
      italic("Devices"),
      ", ",
      italic("Move to another device"),
      ", and scan this code there.",
    ],
    typeThere: "Or type this code there:",
    enterCode: "If the other device shows a code, scan or enter it here.",
    fetch: "Fetch",
    looking: "Looking for your nara…",
    nothingThere: (host: string) =>
      `There is no nara for this code at ${host}. Take a new code, and open the same address on both devices.`,
  },
  arrived: {
    title: "Arriving nara",
    ready: <Part>(name: Part) => [
      name,
      " is ready to move here. Accept it only if you started this move yourself, on your other device.",
    ],
    plaza: <Part>(url: Part) => ["It meets others on the plaza ", url, "."],
    replaces: <Part>(italic: (words: string) => Part, name: Part) => [
      "It replaces ",
      name,
      ". You can undo this for a day (",
      italic("Me"),
      ", ",
      italic("Name"),
      ").",
    ],
    accept: <Part>(name: Part) => ["Bring ", name, " here"],
    done: <Part>(name: Part) => [name, " lives here now. Its memories and souvenirs came with it."],
    close: "OK",
    souvenirsNotStored: "Its souvenirs could not be stored here. They are still there.",
  },
  /** Instead of the same texts above, if the nara comes from a website. */
  kept: {
    title: "Keep this creature",
    nothingThere: "The creature did not arrive. Choose “Keep this creature” on the website again.",
    ready: <Part>(name: Part) => [
      name,
      " can live on this page from now on. Keep it only if you chose “Keep this creature” on a website yourself. It keeps its name, so that website can still recognise it.",
    ],
    accept: <Part>(name: Part) => ["Keep ", name],
  },
  startAnew: "Start with a new nara",
  noNara: {
    introduction:
      "A nara is a small creature that lives in your browser. While this page is open, it meets others.",
    noneYet: "I have no nara yet",
    stillInSafari: <Part>(italic: (words: string) => Part) => [
      "Your nara is still in Safari. Open it there, choose ",
      italic("Me"),
      ", ",
      italic("Devices"),
      ", ",
      italic("Move to another device"),
      ", and copy the code below the QR code. Then paste it here.",
    ],
  },
  otherDevice: {
    title: "Your nara is on another device now",
    explanation: <Part>(name: Part) => [
      name,
      " lives on the device where you opened it last. When you bring it back, it stops there.",
    ],
    withMemories: "Bring it back with its memories",
    withoutMemories: "Bring it back without new memories",
  },
  otherTab: {
    title: <Part>(name: Part) => [name, " runs in another tab"],
    explanation:
      "Your nara can run in one tab only. It continues here when you close the other tab.",
  },
};
