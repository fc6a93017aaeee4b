import type { RecordedEvent } from '@synod/client'
import { expect, test } from 'vitest'
import { OpenFollowUps, type FollowUpEvent } from '../src/open-follow-ups.ts'

const dayMs = 86_400_000

function scheduled(due: number): RecordedEvent<FollowUpEvent> {
  const data = { due: new Date(due).toISOString(), stream: 'reminders', event: { type: 'Reminded', data: {} } }
  return { type: 'FollowUpScheduled', id: String(due), revision: 0n, recordedAt: new Date(0), data } as RecordedEvent<FollowUpEvent>
}

test('each follow-up is due exactly at its time, unless it was appended in the meantime', () => {
  const open = new OpenFollowUps()
  open.add(scheduled(dayMs))
  expect(open.due(0)).toEqual([])
  for (const due of [60_001, 5, 60_000, 7, 59_999, 90_000]) open.add(scheduled(due))
  open.done('7')
  open.done('90000')
  const times: number[] = []
  for (let now = 0; now <= dayMs; now = open.nextDue()) {
    for (const followUp of open.due(now)) {
      times.push(now)
      open.done(followUp.scheduled.id)
    }
  }
  expect(times).toEqual([5, 59_999, 60_000, 60_001, dayMs])
})

test('follow-ups that are due much later are not searched after every message', () => {
  const open = new OpenFollowUps()
  for (let at = 0; at < 50_000; at++) open.add(scheduled(dayMs + at))
  const before = process.threadCpuUsage()
  for (let now = 0; now < 5_000; now++) if (open.due(now).length === 0) open.nextDue()
  expect(process.threadCpuUsage(before).user / 1e6).toBeLessThan(1)
})
