/** Types for the functions that the server uses from `web-push`, which ships none. */
declare module "web-push" {
  export function generateVAPIDKeys(): { publicKey: string; privateKey: string };

  /** @throws if a key is invalid */
  export function generateRequestDetails(
    subscription: { endpoint: string; keys: { p256dh: string; auth: string } },
    payload: string,
    options: {
      vapidDetails?: { subject: string; publicKey: string; privateKey: string };
      /** In seconds. */
      TTL?: number;
      urgency?: "normal" | "high";
    },
  ): { endpoint: string; headers: Record<string, string | number>; body: Uint8Array };
}
