export const soundTexts = {
  topic: "sound" as const,
  title: "On this device",
  sound: "Soft sounds",
  vibration: "Vibration",
  help: "When you touch your nara, and when a neighbour greets or teases it. Changes apply at once.",
};
