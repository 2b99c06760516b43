/** The settings for how the nara behaves towards others. */

export const mannersTexts = {
  topic: "manners" as const,
  title: "Behaviour",
  switches: {
    readOnly: {
      label: "Only listen",
      meaning: "your nara says chau, then hears the others without saying anything",
    },
    stealth: {
      label: "Private",
      meaning:
        "others learn its name and looks, but nothing about its machine, mood, memory or place",
    },
    teasesOthers: {
      label: "Tease others",
      meaning: "without this, your nara teases only when you ask it to",
    },
    followsTrends: {
      label: "Follow trends",
      meaning: "without this, your nara neither starts nor joins a new trend",
    },
  },
  quietHours: {
    label: "Quiet hours",
    meaning: "no teases, no new trends, and as little news as possible",
  },
  from: "From",
  to: "To",
  sameTimes: "Choose two different times.",
  timesHint: "Every day, by the clock of this device.",
};
