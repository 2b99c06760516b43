/** Provides the page context, which is also the page's display context. */
import type { ParentProps } from "solid-js";
import { DisplayContextProvider } from "./display-context.ts";
import { type PageContext, PageContextProvider } from "./page-context.ts";

export const PageProvider = (props: ParentProps<{ readonly value: PageContext }>) => {
  const { value } = props;
  return (
    <PageContextProvider.Provider value={value}>
      <DisplayContextProvider.Provider value={value}>
        {props.children}
      </DisplayContextProvider.Provider>
    </PageContextProvider.Provider>
  );
};
