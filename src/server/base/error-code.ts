import { getSystemErrorMap } from "node:util";

/** The code of a system error, such as `ENOENT`. Undefined for other errors. */
export const errorCode = (error: unknown): string | undefined =>
  error instanceof Error && "code" in error ? String(error.code) : undefined;

/** The reason of a system error in words, such as "no such file or directory". For other errors, their code. */
export function errorReason(error: unknown): string | undefined {
  const code = errorCode(error);
  return [...getSystemErrorMap().values()].find(([name]) => name === code)?.[1] ?? code;
}
