/** The cookie login that nginx (`auth_request`) and Caddy (`forward_auth`) consult. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

export interface LoginStyle {
  /** The status for a request without a session. Unless it is 302, the body is the form. */
  readonly status: 200 | 302 | 401;
  readonly formAt?: `/${string}` | "another site";
  /** The path that sets the cookie. */
  readonly callback: string;
  /** Whether the form passes the URL's fragment on, as docs/how-to/hosting.md advises. */
  readonly keepsFragment?: boolean;
}

/** The service responds with 204 to a valid session, and otherwise with what the user must see. */
export async function startLoginService(siteUrl: string, style: LoginStyle) {
  let session = 1;
  const script = style.keepsFragment
    ? "<script>document.forms[0].action += location.hash</script>"
    : "";
  const server = createServer(({ url = "", headers }, response) => {
    const path = String(headers["x-forwarded-uri"] ?? url);
    const query = new URL(path, siteUrl).searchParams;
    const next = query.get("next") ?? path;
    const redirect = (location: string) => response.writeHead(302, { location }).end();
    const showForm = (status: number) =>
      response.writeHead(status, { "content-type": "text/html" }).end(
        `<form action="${siteUrl}${style.callback}"><input type="hidden" name="next" value="${next}">
        <button name="code" value="secret">Enter</button></form>${script}`,
      );
    response.setHeader("cache-control", "no-store");
    if (query.has("code")) {
      response.setHeader("set-cookie", `login=${session}; Path=/; HttpOnly; SameSite=Lax`);
      return redirect(next);
    }
    if (headers.cookie?.includes(`login=${session}`)) return response.writeHead(204).end();
    // nginx's `auth_request` understands no other denial.
    if (url === "/check") return response.writeHead(401).end();
    if (query.has("next")) return showForm(200);
    if (style.status !== 302) return showForm(style.status);
    const form = style.formAt === "another site" ? `http://localhost:${port}/` : style.formAt;
    return redirect(`${form}?${new URLSearchParams({ next })}`);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}`,
    expireSessions: () => void session++,
    stop: () => server.close().closeAllConnections(),
  };
}
