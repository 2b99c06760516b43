/** How all languages write dates and times of day. The examples are in English. */

export const dateFormats = (dayLocale: string, clockLocale: string) => {
  const day = (style: Intl.DateTimeFormatOptions) => (ms: number) =>
    new Date(ms).toLocaleDateString(dayLocale, style);
  const clock = (style: Intl.DateTimeFormatOptions) => (ms: number) =>
    new Date(ms).toLocaleTimeString(clockLocale, { ...style, hour12: false });
  const date = day({ day: "numeric", month: "long", year: "numeric" });
  const time = clock({ hour: "2-digit", minute: "2-digit" });
  return {
    /** "4 March 2026". */
    date,
    /** "4 Mar 2026". */
    shortDate: day({ dateStyle: "medium" }),
    /** "Wednesday 4 March". */
    dateWithWeekday: day({ weekday: "long", day: "numeric", month: "long" }),
    /** "Wed". */
    weekday: day({ weekday: "short" }),
    /** "14:05". */
    time,
    /** "14:05:30". */
    timeWithSeconds: clock({}),
    /** "4 March 2026, 14:05". */
    dateAndTime: (ms: number) => `${date(ms)}, ${time(ms)}`,
  };
};
