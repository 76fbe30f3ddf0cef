package main

import (
	"bytes"
	"encoding/hex"
	"peerlab"
)

// ── Provided: messages and options ───────────────────────────────────────────────────────────────

// ID is a node ID or key as big-endian bytes. All IDs in a network have the same length.
type ID []byte

func (id ID) Equal(other ID) bool { return bytes.Equal(id, other) }

// String formats an ID in hex, for use in reports.
func (id ID) String() string { return hex.EncodeToString(id) }

// Contact is a node's ID and address. The same ID at a different address is a different contact.
type Contact struct {
	ID      ID
	Address peerlab.Address
}

func (c Contact) Equal(other Contact) bool { return c.Address == other.Address && c.ID.Equal(other.ID) }

// Ping is a liveness check. In every message, Sender is the ID of the node that sent it.
type Ping struct {
	RequestID peerlab.RequestID
	Sender    ID
}

// Pong is the reply to a Ping.
type Pong struct{ Sender ID }

// FindNode requests the contacts closest to Target.
type FindNode struct {
	RequestID      peerlab.RequestID
	Sender, Target ID
}

// Nodes holds the responder's k closest contacts to the target, excluding the requester. There can
// be up to 100.
type Nodes struct {
	Sender   ID
	Contacts []Contact
}

// StartLookup is the command that starts a lookup for the k nodes closest to Target.
type StartLookup struct{ Target ID }

func (Ping) Type() string        { return "ping" }
func (Pong) Type() string        { return "pong" }
func (FindNode) Type() string    { return "find-node" }
func (Nodes) Type() string       { return "nodes" }
func (StartLookup) Type() string { return "lookup" }

// LookupResult is the detail of the "lookup" report. Target is in hex.
type LookupResult struct {
	Target  string
	Closest []peerlab.Address
}

type Options struct {
	// ID is this node's ID.
	ID ID
	// K is the size of a k-bucket, of your responses, and of a lookup's result.
	K int
	// Alpha is the maximum number of concurrent requests per lookup.
	Alpha int
	// Contacts holds the initial contacts, least recently seen first. There are at most K per bucket.
	Contacts []Contact
	// Timeout is the timeout for each attempt, used by Requests.
	Timeout peerlab.Millis
	// Attempts is the maximum number of times to send a request, used by Requests.
	Attempts int
}

func init() {
	peerlab.RegisterMessages(Ping{}, FindNode{}) // Replies go to the callback of peerlab.Ask.
	peerlab.RegisterCommands(StartLookup{})
	peerlab.Export("Kademlia", NewKademlia)
	peerlab.ExportFunc("xorDistance", XORDistance)
	peerlab.ExportFunc("compareDistance", CompareDistance)
	peerlab.ExportFunc("commonPrefixLength", CommonPrefixLength)
	peerlab.ExportFunc("closestContacts", ClosestContacts)
}

// main never runs, because the simulator calls your handlers directly.
func main() {}

// ── Your code: XOR distance and the Kademlia node ────────────────────────────────────────────────

// XORDistance returns the XOR distance between two IDs, computed byte by byte.
func XORDistance(a, b ID) []byte {
	return nil // TODO
}

// CompareDistance returns a negative number if a is closer to the target than b, a positive number
// if it's farther, or 0.
func CompareDistance(target, a, b ID) int {
	return 0 // TODO
}

// CommonPrefixLength returns the number of leading bits that two IDs share, which is the k-bucket index.
func CommonPrefixLength(a, b ID) int {
	return 0 // TODO
}

// ClosestContacts returns up to count contacts, closest to the target first.
func ClosestContacts(contacts []Contact, target ID, count int) []Contact {
	return nil // TODO
}

type Kademlia struct {
	peerlab.Defaults
	host    *peerlab.Host
	options Options
	// requests sends requests with retries: peerlab.Ask(n.requests, address, request, isValid, onDone).
	requests *peerlab.Requests
}

func NewKademlia(host *peerlab.Host, options Options) *Kademlia {
	return &Kademlia{
		host:     host,
		options:  options,
		requests: peerlab.NewRequests(host, options.Timeout, options.Attempts),
	}
}

func (n *Kademlia) OnStart() {
	// TODO: The node starts out knowing options.Contacts.
}

func (n *Kademlia) OnCommand(command peerlab.Command) {
	// TODO: Find the k nodes closest to command.(StartLookup).Target.
	// Then report "lookup" with a LookupResult.
}

func (n *Kademlia) OnMessage(from peerlab.Address, message peerlab.Message) {
	// TODO: Respond with n.requests.Reply(from, request.RequestID, reply), and update the routing table.
}
