/** Lines about the time in which a person was away. */
export const awayTexts = {
  /** "a", "a and b", "a, b and c", "a, b, c and 2 others". */
  list: (names: readonly string[], others: number) => {
    const all = others > 0 ? [...names, others === 1 ? "1 other" : `${others} others`] : [...names];
    const last = all.pop();
    return all.length === 0 ? `${last}` : `${all.join(", ")} and ${last}`;
  },
  teasedYou: (name: string, times: number) =>
    `${name} teased you${times === 1 ? "" : ` ${times} times`}`,
  teased: (actor: string, target: string) => `${actor} teased ${target}`,
  agreed: "your neighbours agreed how long your nara has been awake",
  // These get a list of names, and whether it has only one.
  waved: (names: string, _isOne: boolean) => `${names} waved at you`,
  stamped: (names: string, _isOne: boolean) => `${names} answered your postcard`,
  noticed: (names: string, _isOne: boolean) => `${names} noticed you were gone`,
  areNew: (names: string, isOne: boolean) => `${names} ${isOne ? "is" : "are"} new here`,
  areBack: (names: string, isOne: boolean) => `${names} ${isOne ? "is" : "are"} back`,
  left: (names: string, _isOne: boolean) => `${names} left`,
  visited: (names: string, _isOne: boolean) => `${names} came and left again`,
  wokeUp: (names: string, _isOne: boolean) => `${names} woke up again`,
};
