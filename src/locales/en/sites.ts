/** The list of the user's websites in the embed dialog, which is loaded on demand. */
export const sites = {
  label: "Your sites",
  help: "On these sites your nara is always awake, and can host the village. Home tells you how many readers said hello.",
  showNickname: "Show my nickname on these sites",
  add: "Add site",
  remove: "Remove",
  states: {
    saved: "The server has this list.",
    saving: "Sending the list to the server…",
    offline: "The server hasn't confirmed this list. It will be sent when the server answers.",
    refused: "The server has no room for this whole list. Remove a site, or wait a day.",
  },
  refusals: {
    empty: "Type your site's address, such as blog.example.",
    "not-web": "Only http and https addresses work.",
    email: "That's an email address. Type your site's address.",
    several: "Add one site at a time, without spaces or commas.",
    wildcard: "A * doesn't work. Add each site by its full name.",
    "no-dot": "The ending is missing, such as .com.",
    invalid: "That isn't a site's address. Copy it from the address bar.",
  },
};
