/** A trend is named after the nara that started it (docs/reference/protocol/tables/trends.json). */

export const trendNameOf = (founder: string): string => `${founder}-style`;

export const founderOf = (trend: string): string => trend.replace(/-style$/, "");
