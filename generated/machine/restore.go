// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

// RestoreState is a state of the machine restore: the order of the entries of one RESTORE. Its
// end is that of its command.
type RestoreState uint8

// The values of RestoreState.
const (
	// RestoreStateAdmitted: the archive is verified and planned; nothing has changed.
	RestoreStateAdmitted RestoreState = iota
	// RestoreStateBetween: every domain that it has created is complete.
	RestoreStateBetween
	// RestoreStateCreated: a domain exists, stopped and empty.
	RestoreStateCreated
	// RestoreStateDefining: that domain has its resource versions, and gets its models.
	RestoreStateDefining
	// RestoreStateInstalling: the leader reigns over its states, and writes them to their holders.
	RestoreStateInstalling
)

// RestoreStates lists the values in order. The result is the caller's own.
func RestoreStates() []RestoreState {
	return []RestoreState{
		RestoreStateAdmitted,
		RestoreStateBetween,
		RestoreStateCreated,
		RestoreStateDefining,
		RestoreStateInstalling,
	}
}

// String gives the name of the value.
func (s RestoreState) String() string {
	switch s {
	case RestoreStateAdmitted:
		return "ADMITTED"
	case RestoreStateBetween:
		return "BETWEEN"
	case RestoreStateCreated:
		return "CREATED"
	case RestoreStateDefining:
		return "DEFINING"
	case RestoreStateInstalling:
		return "INSTALLING"
	}
	return "UNKNOWN"
}

// RestoreStateInitial is the state in which the machine starts.
const RestoreStateInitial = RestoreStateAdmitted

// RestoreEvent is something that happens to the machine restore.
type RestoreEvent uint8

// The values of RestoreEvent.
const (
	// RestoreEventUsers: the users are imported.
	RestoreEventUsers RestoreEvent = iota
	// RestoreEventDomain: a domain is created.
	RestoreEventDomain
	// RestoreEventVersions: its resource versions are imported.
	RestoreEventVersions
	// RestoreEventModels: some of its models are stored.
	RestoreEventModels
	// RestoreEventState: the leader begins a reign over its states.
	RestoreEventState
	// RestoreEventComplete: all holders have them.
	RestoreEventComplete
)

// RestoreEvents lists the values in order. The result is the caller's own.
func RestoreEvents() []RestoreEvent {
	return []RestoreEvent{
		RestoreEventUsers,
		RestoreEventDomain,
		RestoreEventVersions,
		RestoreEventModels,
		RestoreEventState,
		RestoreEventComplete,
	}
}

// String gives the name of the value.
func (e RestoreEvent) String() string {
	switch e {
	case RestoreEventUsers:
		return "USERS"
	case RestoreEventDomain:
		return "DOMAIN"
	case RestoreEventVersions:
		return "VERSIONS"
	case RestoreEventModels:
		return "MODELS"
	case RestoreEventState:
		return "STATE"
	case RestoreEventComplete:
		return "COMPLETE"
	}
	return "UNKNOWN"
}

// Terminal tells whether the machine has its outcome in the state.
func (s RestoreState) Terminal() bool {
	return false
}

// Next gives the state that follows an event. An event that the state does not accept leaves the
// state unchanged and gives false.
func (s RestoreState) Next(event RestoreEvent) (RestoreState, bool) {
	switch s {
	case RestoreStateAdmitted:
		switch event {
		case RestoreEventUsers:
			return RestoreStateBetween, true
		case RestoreEventDomain:
			return RestoreStateCreated, true
		}
	case RestoreStateBetween:
		switch event {
		case RestoreEventDomain:
			return RestoreStateCreated, true
		}
	case RestoreStateCreated:
		switch event {
		case RestoreEventVersions:
			return RestoreStateDefining, true
		}
	case RestoreStateDefining:
		switch event {
		case RestoreEventModels:
			return RestoreStateDefining, true
		case RestoreEventState:
			return RestoreStateInstalling, true
		}
	case RestoreStateInstalling:
		switch event {
		case RestoreEventState:
			return RestoreStateInstalling, true
		case RestoreEventComplete:
			return RestoreStateBetween, true
		}
	}
	return s, false
}
