/** The frame around all views: the navigation, and the health of the cluster. */
import type { JSX } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { isServing } from './cluster/cluster-answer.ts'
import { ClusterPage } from './cluster/cluster-page.tsx'
import { useCluster } from './cluster/cluster-watch.ts'
import { AppendPage } from './events/append-page.tsx'
import { EventsPage } from './events/events-page.tsx'
import { GroupPage } from './groups/group-page.tsx'
import { GroupsPage } from './groups/groups-page.tsx'
import { useKeys } from './parts/use-keys.ts'
import { go, useRoute, type Route } from './route.ts'
import { RightsNote } from './rights-note.tsx'
import { signOut, token } from './session.ts'
import { SignIn } from './sign-in.tsx'
import { StreamPage } from './streams/stream-page.tsx'
import { StreamsPage } from './streams/streams-page.tsx'

const views = ['events', 'streams', 'groups', 'cluster'] as const

export function App(): JSX.Element {
  const route = useRoute()
  const { answer, problem, isSignInNeeded } = useCluster()
  const [view = 'events', name] = route.path
  // The frame is re-rendered whenever a new cluster status arrives. The view inside the frame must not be re-rendered,
  // because that would undo what the user is typing into its fields.
  const shown = useMemo(() => <View route={route} view={view} name={name} />, [route, view, name])
  useEffect(() => {
    document.title = `${name ?? view} · Synod`
  }, [view, name])
  useKeys({ ...Object.fromEntries(views.map((one, index) => [String(index + 1), () => go(`#/${one}`)])), a: () => go('#/append') })
  return (
    <>
      <header class="top">
        <a class="brand" href="#/events">
          Synod
        </a>
        <nav>
          {views.map((one, index) => (
            <a key={one} href={`#/${one}`} aria-current={one === view ? 'page' : undefined} title={`Shortcut: ${index + 1}`}>
              {one[0]?.toUpperCase()}
              {one.slice(1)}
            </a>
          ))}
        </nav>
        <Health />
        <a class="button" href="#/append" title="Shortcut: a">
          + Append
        </a>
        {token !== undefined && !isSignInNeeded && (
          <button type="button" class="quiet" title="Forget the token" onClick={signOut}>
            Sign out{answer?.caller && ` ${answer.caller.name}`}
          </button>
        )}
        <ThemeButton />
      </header>
      <main>
        {isSignInNeeded ? (
          <SignIn problem={problem} />
        ) : (
          <>
            {answer === undefined && problem !== undefined && <p class="problem">{problem}</p>}
            {name === undefined && <RightsNote view={view} caller={answer?.caller} />}
            {shown}
          </>
        )}
      </main>
    </>
  )
}

function View({ route, view, name }: { readonly route: Route; readonly view: string; readonly name: string | undefined }): JSX.Element {
  if (view === 'events') return <EventsPage route={route} />
  if (view === 'streams') return name === undefined ? <StreamsPage route={route} /> : <StreamPage key={name} route={route} stream={name} />
  if (view === 'groups') return name === undefined ? <GroupsPage /> : <GroupPage key={name} group={name} />
  if (view === 'cluster') return <ClusterPage />
  // The key resets the form when the URL's parameters change. Without it, the fields that the user has edited would
  // keep their text, and only the other fields would get the new values.
  if (view === 'append') return <AppendPage key={String(route.parameters)} route={route} />
  return (
    <p class="page nothing-here">
      There is no view “{view}”. <a href="#/events">Show the events</a>
    </p>
  )
}

/**
 * Shows the health of the cluster in a few words. If the node that served the page does not answer, also shows links to
 * the other nodes.
 */
function Health(): JSX.Element {
  const { answer, problem, isSignInNeeded } = useCluster()
  // A node that asks for a token does answer, but it says nothing about the cluster.
  if (isSignInNeeded) return <span class="health" />
  const others = answer?.nodes.filter(({ id }) => id !== answer.id) ?? []
  if (problem !== undefined) {
    return (
      <span class="health bad" role="status" title={problem}>
        {answer?.id ?? 'this node'} does not answer{others.length > 0 && ': open '}
        {others.map(({ id, url }) => (
          <a key={id} href={`${url}/${location.hash}`}>
            {id}
          </a>
        ))}
      </span>
    )
  }
  if (answer === undefined) return <span class="health" />
  const serving = answer.nodes.filter(isServing).length
  const leads = answer.leader === null ? '' : ` · ${answer.leader} leads`
  return (
    <a class={`health ${serving === answer.nodes.length ? 'good' : 'bad'}`} href="#/cluster">
      {serving} of {answer.nodes.length} nodes serving<span class="wide">{leads}</span>
    </a>
  )
}

const themes = ['', 'light', 'dark'] as const
const themeKey = 'synod-theme'

function ThemeButton(): JSX.Element {
  const [theme, setTheme] = useState(localStorage.getItem(themeKey) ?? '')
  useEffect(() => {
    document.documentElement.style.colorScheme = theme === '' ? 'light dark' : theme
    localStorage.setItem(themeKey, theme)
  }, [theme])
  const next = themes[(themes.findIndex((one) => one === theme) + 1) % themes.length] ?? ''
  return (
    <button
      type="button"
      class="quiet theme"
      title={`Colours: ${theme || 'same as the system'}`}
      aria-label="Change colours"
      onClick={() => setTheme(next)}
    >
      {theme === 'dark' ? '☾' : theme === 'light' ? '☀' : '◐'}
    </button>
  )
}
