// A guestbook without a database. The readers' naras and the server's residents both run this file,
// and the residents remember the entries while no reader is online.
import { service, storedEvent, struct, text } from "nara-tab";

// Each reader has one entry on each page. Signing again changes it, and an empty message withdraws it.
export const entry = storedEvent(
  "guestbook:entry",
  struct({ page: text, name: text, message: text }),
  { replaces: ({ page }) => page },
);

export default service({ name: "guestbook", events: [entry], setup: () => ({}) });
