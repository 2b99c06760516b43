/**
 * The limits at which the server refuses a mail for the time being. Each has its own message.
 *
 * | limit | meaning |
 * |---|---|
 * | full | the recipient's mailbox is full, or holds its share of mail from this sender |
 * | too-many-friends | the recipient has no capacity for another friend |
 * | quota | the sender's client IP has used up its daily quota |
 * | server-full | the server has no capacity for more mail |
 */
export const mailLimits = ["full", "too-many-friends", "quota", "server-full"] as const;
export type MailLimit = (typeof mailLimits)[number];

export const isOverLimit = (result: string | undefined): result is MailLimit =>
  mailLimits.some((limit) => limit === result);

export const maxFriends = 100;
