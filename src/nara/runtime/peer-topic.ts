/**
 * The topic of messages to one nara that has no mesh, such as a guest on a website, and of its echoes. Only this nara
 * subscribes to it. The reference does not know it.
 */
export const peerTopic = (name: string): string => `nara/peer/${name}`;
